package io.tern.node.iam;

import com.google.protobuf.Message;
import io.tern.node.access.AccessNames;
import io.tern.node.users.SecretKeys;
import io.tern.proto.iam.User;
import io.tern.proto.iam.UserResult;
import io.tern.proto.iam.UsersResult;
import io.tern.state.Arn;

/** The operations on users. */
final class UserApi {

  private UserApi() {}

  static void addTo(IamHandlers handlers) {
    handlers.write("CreateUser", UserApi::create);
    handlers.read("GetUser", UserApi::get);
    handlers.change("UpdateUser", UserApi::update);
    handlers.change("DeleteUser", UserApi::delete);
    handlers.read("ListUsers", UserApi::list);
  }

  private static Message create(Account account, Parameters request) {
    Entity user = request.newEntity(Kind.USER, account).with(AccessNames.ID, SecretKeys.userId());
    return Shapes.user(
        account,
        account.create(AttachmentApi.bounded(account, TagApi.tagged(user, request), request)));
  }

  private static Message get(Account account, Parameters request) {
    return account
        .userOrCaller(request)
        .map(user -> Shapes.user(account, user))
        .orElseGet(() ->
            UserResult.newBuilder()
                .setUser(
                    User.newBuilder()
                        .setUserId(account.id())
                        .setArn(Arn.ofAccount(account.id()))
                        .setCreateDate(Shapes.date(0)))
                .build());
  }

  private static void update(Account account, Parameters request) {
    Entity user = account.get(Kind.USER, request);
    Entity moved = user.withPath(request.text("new_path", user.path()));
    String name = request.text("new_user_name", user.name());
    if (name.equals(user.name())) {
      account.save(moved);
    } else {
      account.rename(moved, name);
      KeyApi.moveKeys(account, user.name(), name);
    }
  }

  private static void delete(Account account, Parameters request) {
    Entity user = account.get(Kind.USER, request);
    AttachmentApi.requireNoPolicies(user);
    if (!KeyApi.keysOf(account, user.name()).isEmpty()) {
      throw IamError.DELETE_CONFLICT.with("Cannot delete entity, must delete access keys first.");
    }
    if (!user.list(AccessNames.GROUPS).isEmpty()) {
      throw IamError.DELETE_CONFLICT.with(
          "Cannot delete entity, must remove users from group first.");
    }
    account.delete(user);
  }

  private static Message list(Account account, Parameters request) {
    Page<Entity> page = Page.ofEntities(request, account.all(Kind.USER));
    return page.finish(UsersResult.newBuilder().addAllUsers(page.map(Shapes::listedUser)));
  }
}
